// Reads the commands in the code blocks of a page of the manual, with the output that the page shows for them.

export interface ShownCommand {
  /** Without its comment. It has several lines if it has a document or opens a shell. */
  readonly line: string;
  /** Each must match the output. Numbers, generated names and the widths of columns may differ. */
  readonly shown: readonly RegExp[];
  /** From a comment such as `# error: …`. */
  readonly error?: string;
  /** From a comment such as `# exits with 1`, on a command whose output is shown. */
  readonly exitsWith?: number;
}

const OPENS_SHELL = /^(?:ssh \S+|kubectl debug .* sh)$/;

export function shownCommands(page: string): readonly ShownCommand[] {
  return [...page.matchAll(/^```(\w*)\n([^]*?)^```/gm)].flatMap(([, language, text = '']) => {
    if (language === 'sh') return scriptCommands(text);
    if (language === 'console') return text.split(/^\$ /m).slice(1).map(consoleCommand);
    return language === 'yaml' && text.startsWith('apiVersion:')
      ? [{ line: `kubectl apply -f - <<'END'\n${text}END`, shown: [] }]
      : [];
  });
}

function scriptCommands(text: string): readonly ShownCommand[] {
  const lines = text.replaceAll('\\\n', '').match(/^.*<<EOF\n[^]*?^EOF$|^.+$/gm) ?? [];
  const commands = lines.map((whole): ShownCommand => {
    const error = / # (error\b.*)/i.exec(whole)?.[1];
    return { line: plain(whole), shown: [], ...(error !== undefined && { error }) };
  });
  const [first = '', ...inShell] = commands.map(({ line }) => line);
  return OPENS_SHELL.test(first)
    ? [{ line: `${first} <<'END'\nset -e\n${inShell.join('\n')}\nEND`, shown: [] }]
    : commands;
}

function consoleCommand(text: string): ShownCommand {
  const [line = '', ...output] = text.trimEnd().split('\n');
  const exitsWith = Number(/ # exits with (\d+)$/.exec(line)?.[1] ?? 0);
  return { line: plain(line), shown: output.map(patternOf), exitsWith };
}

function plain(line: string): string {
  return line.replace(/ +# .*$/, '');
}

function patternOf(line: string): RegExp {
  const escaped = line.trim().replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return new RegExp(
    escaped
      .replace(/[\w-]+-\w{9,10}-\w{5}\b/g, '\\S+')
      .replace(/\d+/g, '\\d+')
      .replace(/ {2,}/g, ' +')
      .replaceAll('…', '.*'),
  );
}
