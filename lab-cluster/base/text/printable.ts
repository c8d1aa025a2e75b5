// Makes text from manifests, logs, file names and lessons safe to print to a terminal.

/** Control characters except tab and line feed, and the marks that reverse the direction of text. */
const CONTROLS = /[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/gu;

/** Shows each control character as its JSON escape, so printed JSON keeps its value. */
export function printable(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replaceAll(CONTROLS, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
