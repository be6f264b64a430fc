name: Programs for the tests
description: Installs Java 25 and Maven 3.10 for Kafka and ElasticMQ, and micromamba for the servers from conda-forge.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    # The runner's older Maven fetches the newer one.
    - shell: bash
      run: |
        mvn -q -B dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$RUNNER_TEMP" -DmarkersDirectory="$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
    - uses: mamba-org/setup-micromamba@v3
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
