// Links for tests, written without the product's encoder: damaged, oversized and hostile ones, each with the reason for
// its rejection.
import { gzipSync } from 'node:zlib';

export function linkWith(content: unknown): string {
  return `link=1.${gzipSync(typeof content === 'string' ? content : JSON.stringify(content)).toString('base64url')}`;
}

type BadLink = readonly [name: string, fragment: string, reason: string];

const good = linkWith({ files: { 'a.yaml': 'kind: Pod' }, commands: ['kubectl get pods'] });
const end = { eventCount: 100_000, hash: '' };
const withFile = (path: string, text: unknown = ''): string => linkWith({ files: { [path]: text } });
const withInputs = (inputs: readonly unknown[]): string =>
  linkWith({ instantUs: 9e6, options: { workers: 1 }, history: { inputs, end } });
const times = <T>(length: number, item: (index: number) => T): T[] => Array.from({ length }, (_, index) => item(index));

/** `readLink` rejects these. */
export const unreadableLinks: readonly BadLink[] = [
  ['no content', 'link=1.', 'damaged or incomplete'],
  ['a cut end', good.slice(0, -5), 'damaged or incomplete'],
  ['a changed letter', `${good.slice(0, 40)}${good[40] === 'A' ? 'B' : 'A'}${good.slice(41)}`, 'damaged or incomplete'],
  ['markup as its content', 'link=<img/src/onerror=alert(1)>', 'not a kubelab link'],
  ['a later format', good.replace('1.', '5.'), 'format 5'],
  ['a copy of a terabyte', linkWith('0 1000000000000 0\n\n').replace('1.', '3.'), 'more than 16 MiB'],
  ['1,001 faults', linkWith({ result: { state: { timeUs: 0 }, faults: times(1001, () => 0) } }), 'at most 1000'],
  ['no JSON', linkWith('{'), 'damaged'],
  ['deeply nested lists', linkWith(`${'['.repeat(1e5)}${']'.repeat(1e5)}`), 'content must be a map'],
  ['64 MB of spaces', linkWith(' '.repeat(64e6)), 'more than 16 MiB'],
  ['markup as its release', linkWith({ release: '<script>' }), 'release must be a version'],
  ['5,000 nodes', linkWith({ options: { workers: 5000 } }), 'workers must be a number up to 50'],
  ['a large autoscaler', linkWith({ options: { maxWorkers: 51 } }), 'maxWorkers must be'],
  ['a late instant', linkWith({ instantUs: 21_600_000_001 }), 'at most 6 hours'],
  ['201 files', linkWith({ files: Object.fromEntries(times(201, (index) => [`f${index}`, ''])) }), 'at most 200 texts'],
  ['a large file', withFile('a', 'x'.repeat(2 ** 20 + 1)), 'a text of at most'],
  ['a file that is no text', withFile('a', {}), 'a text of at most'],
  ...['../a', 'a/../../b', '/a', 'C:/a', '..\\a', '.vscode/tasks.json', 'a\x1b[2J', 'a\u202elmay.exe', ''].map(
    (path): BadLink => [`the path ${encodeURI(path)}`, withFile(path), 'a relative path'],
  ),
  ['a first file outside', linkWith({ open: '../a.yaml' }), 'one of its files'],
  ['501 commands', linkWith({ commands: times(501, () => 'true') }), 'at most 500'],
  ['20,001 inputs', withInputs(times(20_001, () => 0)), 'at most 20000'],
  [
    'too many events',
    linkWith({ instantUs: 1, history: { inputs: [], end: { ...end, eventCount: 1e6 + 1 } } }),
    'eventCount must be',
  ],
];

/** The extension rejects these before it asks the user. */
export const linksWithBadFiles: readonly BadLink[] = [
  ['a device of Windows', withFile('con.yaml'), 'Windows does not allow'],
  ['markup in a name', withFile('<img src=x onerror=alert(1)>.yaml'), 'Windows does not allow'],
  ['a package', withFile('node_modules/a/index.js'), 'does not change node_modules'],
  ['a Git repository', withFile('HEAD', 'ref: refs/heads/main'), 'Git would treat'],
  ['two spellings', linkWith({ files: { 'a.yaml': '', 'A.yaml': '' } }), 'some file systems treat'],
  ['a file below a file', linkWith({ files: { a: '', 'a/b': '' } }), 'some file systems treat'],
];

/** The worker rejects these. */
export const linksThatDoNotRun: readonly BadLink[] = [
  ['an unknown preset', linkWith({ options: { preset: 'x' } }), 'option preset must be'],
  ['code as an input', withInputs([[1, 1, { type: 'action', run: 'alert(1)' }]]), 'inputs[0] must be'],
  ['an empty request', withInputs([[1, 1, { type: 'api' }]]), 'history does not run'],
  ['an input after its instant', withInputs([[1, 1e15, { type: 'clock' }]]), 'before its instant'],
  [
    'a damaged result',
    linkWith({ result: { dateMs: 0, state: { timeUs: 0 }, faults: [1] } }),
    'result.faults[0] must be',
  ],
  [
    'a damaged state',
    linkWith({ instantUs: 1, history: { start: { timeUs: 0 }, inputs: [] } }),
    'result.state.starts must be',
  ],
  [
    'added nodes',
    withInputs(times(60, (index) => [1, 1, { type: 'worker', change: 'add', node: `node-${index + 2}` }])),
    'more than 50 worker',
  ],
];
