// Paints a terminal with commands and their output, for the walkthrough.
import { escapeXml } from '../../lab-cluster/base/text/xml.ts';
import { FILE_THEMES, type FileTheme } from '../../lab-cluster/pictures/paint/file-styles.ts';

export interface TypedCommand {
  readonly line: string;
  readonly output: string;
}

const FONTS = 'SF Mono,Menlo,Consolas,JetBrains Mono,DejaVu Sans Mono,Liberation Mono,monospace';
const PX = { font: 13, character: 7.9, line: 21, margin: 16 };

export function terminalFile(commands: readonly TypedCommand[], theme: FileTheme): string {
  const { background, foreground, description, link } = FILE_THEMES[theme === 'auto' ? 'light' : theme];
  const rows = commands
    .flatMap(({ line, output }) => ['', `$ ${line}`, ...output.trimEnd().split('\n')])
    .slice(1)
    .map((text) => ({
      text,
      style: text.startsWith('$ ') ? `fill="${link}" font-weight="600"` : `fill="${foreground}"`,
    }));
  const width = Math.round(Math.max(...rows.map(({ text }) => text.length)) * PX.character) + 2 * PX.margin;
  const height = rows.length * PX.line + 2 * PX.margin;
  const texts = rows.map(
    ({ text, style }, row) =>
      `<text x="${PX.margin}" y="${PX.margin + row * PX.line + 15}" ${style} xml:space="preserve">${escapeXml(text)}</text>`,
  );
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="${FONTS}" font-size="${PX.font}">`,
    '<title>kubectl in a terminal</title>',
    `<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8" fill="${background}" stroke="${description}"/>`,
    ...texts,
    '</svg>\n',
  ].join('\n');
}
