// The global setup of the tests that pack, so that none builds while another one packs.
export { buildPackages as setup } from '../../tools/pack-packages.mjs'
