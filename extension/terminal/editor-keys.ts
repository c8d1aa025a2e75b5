// The keys that VS Code would take for itself, and that go to vi or nano while one of them draws in a terminal.

/** True while the active terminal belongs to the simulated computer, and shows its alternate screen. */
export const EDITOR_IN_TERMINAL = 'kubelab.editorInTerminal';

/** Ctrl+V is missing, because it pastes on Windows. There Ctrl+Q selects a block. */
const CONTROL_KEYS = ['b', 'e', 'f', 'g', 'j', 'k', 'o', 'p', 'q', 'r', 'w', '\\'];

const bindings = [
  ...CONTROL_KEYS.map((key) => [`ctrl+${key}`, String.fromCharCode(key.charCodeAt(0) & 31)]),
  ['ctrl+/', '\x1f'],
  ['ctrl+shift+-', '\x1f'],
  ['ctrl+6', '\x1e'],
  ['alt+3', '\x1b3'],
  ['alt+6', '\x1b6'],
].map(([key, text]) => ({
  key,
  command: 'workbench.action.terminal.sendSequence',
  args: { text },
  // On macOS, the commands of VS Code use Cmd, and Alt types characters.
  when: `terminalFocus && terminalAltBufferActive && ${EDITOR_IN_TERMINAL}${key?.startsWith('alt') === true ? ' && !isMac' : ''}`,
}));

/** Where no real shell can run, as on the web, VS Code disables the keys of `sendSequence`. The command itself works there. */
const webBindings = bindings.map(({ key, command, args, when }) => ({
  key,
  command: 'runCommands',
  args: { commands: [{ command, args }] },
  when: `${when} && !terminalProcessSupported`,
}));

export const editorKeybindings = [...bindings, ...webBindings];
