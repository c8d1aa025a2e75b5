// Decides which files of a folder are no part of the chart. Models pkg/ignore.
import { ChartError, type ChartFile, placeOfLine } from './chart.ts';
import { compileGlob } from '../../../base/text/glob.ts';

type Rule = (name: string, kind: 'file' | 'folder') => boolean;

/** The returned function takes a name within the chart. Throws a ChartError for a rule that Helm rejects. */
export function readIgnoreRules(file: ChartFile | undefined): Rule {
  const rules: Rule[] = [(name) => /^templates\/\.[^/]+$/.test(name)];
  for (const [index, written] of (file?.text ?? '').split('\n').entries()) {
    const line = written.trim();
    if (line === '' || line.startsWith('#')) continue;
    const rule = line.includes('**')
      ? 'double-star (**) syntax is not supported'
      : (ruleOf(line) ?? 'syntax error in pattern');
    if (typeof rule === 'string') throw new ChartError(rule, file && placeOfLine(file, (_, at) => at === index));
    rules.push(rule);
  }
  return (name, kind) => rules.some((rule) => rule(name, kind));
}

/** Unlike in Git, `!` does not bring a file back: it ignores everything that does not match. */
function ruleOf(line: string): Rule | undefined {
  const pattern = line.replace(/^!/, '').replace(/\/$/, '');
  const matches = compileGlob(pattern.replace(/^\//, ''), 'filepath');
  if (matches === undefined) return undefined;
  return (name, kind) =>
    ((kind === 'folder' || !line.endsWith('/')) &&
      matches(pattern.includes('/') ? name : name.slice(name.lastIndexOf('/') + 1))) !== line.startsWith('!');
}
