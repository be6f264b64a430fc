name: Release

# With changesets on main this keeps a pull request open that gives the packages their next version. Merging that one
# publishes them.
on:
  push:
    branches: [main]

permissions: {}

concurrency:
  group: ${{ github.workflow }}
  cancel-in-progress: false

jobs:
  # With no right to write anything, and without a credential that a test could use.
  everything:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      # It fetches other versions of Node and RabbitMQ from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/run
      - run: .ci/run nightly

  release:
    needs: everything
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The trusted publisher at npm is configured with this name. The environment can require reviewers.
    environment: release
    permissions:
      # Tags, releases and the branch of the pull request.
      contents: write
      pull-requests: write
      # npm trusts this workflow, so there is no token to lose. npm also signs the origin of each package.
      id-token: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      # Node 24 has an npm that knows trusted publishing (11.5.1 and newer).
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm run check -- packages
      - uses: changesets/action@v1
        with:
          version: npm run bump
          publish: npm run release
          title: Release
          commit: Give the packages their next version
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
