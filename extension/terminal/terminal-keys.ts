// The keys that VS Code would take for itself, and that belong to bash, vi or nano in our terminals.

/** True while the active terminal shows a simulated shell. All other terminals keep the keys of VS Code. */
export const SHELL_IS_ACTIVE = 'kubelab.shellIsActive';

/** On macOS, Option types characters. With these keys, it types none that a command needs. */
export const MAC_ALT_KEYS = ['.', 'b', 'd', 'f'];

const inShell = `terminalFocus && ${SHELL_IS_ACTIVE}`;
const inEditor = `${inShell} && terminalAltBufferActive`;

export const terminalKeybindings = [
  ...passedOn('ctrl', 'a b e f g k n p r t u w y', inShell),
  ...passedOn('alt', 'left right backspace', inShell),
  ...passedOn('alt', '. b c d f l u y', `${inShell} && !isMac`),
  ...MAC_ALT_KEYS.flatMap((key) => sent(`alt+${key}`, `\x1b${key}`, `${inShell} && isMac`)),
  ...['ctrl+/', 'ctrl+shift+-'].flatMap((key) => sent(key, '\x1f', inShell)),
  // It replaces Ctrl+W in a browser, where VS Code's own binding is disabled.
  ...sent('ctrl+backspace', '\x17', `${inShell} && !isMac`),
  // Ctrl+V is missing, because it pastes on Windows. There Ctrl+Q selects a block.
  ...passedOn('ctrl', 'j o q 6 \\', inEditor),
  ...passedOn('alt', '3 6', `${inEditor} && !isMac`),
];

/**
 * An empty command hides the one that VS Code has for the key. The terminal then handles the key itself, in order with
 * the others.
 */
function passedOn(modifier: string, keys: string, when: string): readonly object[] {
  return keys.split(' ').map((key) => ({ key: `${modifier}+${key}`, command: '', when }));
}

/**
 * Where no real shell can run, as on the web, VS Code disables the keys of `sendSequence`. The command itself works
 * there.
 */
function sent(key: string, text: string, when: string): readonly object[] {
  const send = { command: 'workbench.action.terminal.sendSequence', args: { text } };
  return [
    { key, ...send, when },
    { key, command: 'runCommands', args: { commands: [send] }, when: `${when} && !terminalProcessSupported` },
  ];
}
