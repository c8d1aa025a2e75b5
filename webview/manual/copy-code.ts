// Copies a block of code. A sandboxed frame may not use the Clipboard API, so it copies a selection.

const NOTICE_MS = 1500;

export function copyCode(button: HTMLElement): void {
  const code = button.parentElement?.querySelector('code');
  const text = code?.textContent ?? '';
  const field = Object.assign(document.createElement('textarea'), { className: 'screen-reader', readOnly: true });
  field.value = code?.dataset['language'] === 'console' ? commandsIn(text) : text;
  button.after(field);
  field.select();
  button.textContent = document.execCommand('copy') ? 'Copied' : 'Not copied';
  field.remove();
  button.focus();
  setTimeout(() => (button.textContent = 'Copy'), NOTICE_MS);
}

/** The commands of a transcript, without their prompts and their output. */
export function commandsIn(transcript: string): string {
  const commands = [...transcript.matchAll(/^\S* ?\$ (.*<<-? ?['"]?(\w+)[^]*?^\2$|(?:.*\\\n)*.*)/gm)].map(
    ([, command]) => command,
  );
  return commands.length === 0 ? transcript : commands.join('\n');
}
