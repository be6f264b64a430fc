// Node.js prints process warnings straight to stderr. Through the console, vitest keeps them with the test that caused them, and
// shows them only if that test fails.
process.removeAllListeners('warning').on('warning', ({ name, message }) => console.warn(`${name}: ${message}`))
