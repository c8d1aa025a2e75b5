// Colours one line of YAML, without a look at the lines around it.

const COLOURS = { key: '36', mark: '35', dash: '33', constant: '31', comment: '94' } as const;
const KEY = /^(\s*)((?:- +)*)(?:("[^"]*"|'[^']*'|[^\s#"'[{][^#]*?)(:)(?= |$))?/;
const VALUE = /"(?:[^"\\]|\\.)*"?|'[^']*'?|(?<!\S)#.*|[[\]{}]|[^\s[\]{},]+/g;
const CONSTANT = /^(?:[-+]?\d+(?:\.\d+)?|true|false|null|~)$/;
const MAX_COLOURED = 3000;

/** The style of each column. */
export function yamlStyles(whole: string): readonly string[] {
  const line = whole.slice(0, MAX_COLOURED);
  const styles = new Array<string>(line.length).fill('');
  if (/^(?:---|\.\.\.)\s*$/.test(line)) return styles.fill(COLOURS.mark);
  const [head = '', indent = '', dashes = '', key = '', colon = ''] = KEY.exec(line) ?? [];
  const keyStart = indent.length + dashes.length;
  styles.fill(COLOURS.dash, indent.length, keyStart).fill(COLOURS.key, keyStart, keyStart + key.length);
  styles.fill(COLOURS.mark, head.length - colon.length, head.length);
  const value = line.slice(head.length);
  for (const { 0: token, index } of value.matchAll(VALUE)) {
    const isConstant = /^["']/.test(token) || (CONSTANT.test(token) && value.replace(/ #.*/, '').trim() === token);
    const style = token.startsWith('#')
      ? COLOURS.comment
      : isConstant
        ? COLOURS.constant
        : /^[[\]{}]/.test(token)
          ? COLOURS.mark
          : '';
    styles.fill(style, head.length + index, head.length + index + token.length);
  }
  return styles;
}
