// A sentence that tells the user to do something must be made by base/text/repair-harm.ts, which demands its harm.
import { type Node, parseSync, visitorKeys } from 'oxc-parser';
import { expect, test } from 'vitest';
import { typescriptSources } from './sources.ts';

const DESTRUCTIVE = 'Delete|Recreate|Drain|Evict|Uninstall|Wipe|Erase';
const CHANGING = `${DESTRUCTIVE}|Add|Allow|Apply|Change|Correct|Create|Edit|Give|Install|Keep|Lower|Mount|Move|Raise|Remove|Rename|Replace|Restart|Roll|Scale|Set|Undo|Use`;

/** The first entry that matches a file says which verbs count there. Elsewhere, all do. */
const EXCEPTIONS: readonly (readonly [files: RegExp, verbs: string | undefined, reason: string])[] = [
  [
    /^lab-cluster\/(api|unix|clients|base\/text\/commands|features\/computer)\//,
    undefined,
    'They print the words of the real programs.',
  ],
  [
    /^lab-cluster\/components\//,
    undefined,
    'Their imperatives are the words of Kubernetes, or what a component has decided to do.',
  ],
  [
    /\/(source-lenses|object-actions|workload-actions|notices\/machinery)\.ts$/,
    undefined,
    'They say what a button or a controller does.',
  ],
  [/^lab-cluster\/manifests\/fields\/rows\//, undefined, 'Their imperatives are what a manifest asks of Kubernetes.'],
  [/^lab-cluster\/base\/text\/immutable-field/, undefined, 'Its table of Advice shares parts of sentences.'],
  [
    /^lab-cluster\/manifests\/(validation|sources|project)\//,
    DESTRUCTIVE,
    'They edit files. The forecast of Apply warns of the effect, and a refused update gets an Advice.',
  ],
  [
    /^lab-cluster\/(explain\/judge\/(wording|request)|manifests\/application|features\/(try|rehearsal))\//,
    DESTRUCTIVE,
    'The types of their causes demand an Advice.',
  ],
  [
    /^(extension|webview|lab-cluster\/(cli|host|cluster\/wiring|features\/(course|exam|hand-in|review|paths|links|debug|cluster-commands)))\/|\/downloads\.ts$|\/change\/(report|touched\/unjudged)\//,
    DESTRUCTIVE,
    'They tell users how to operate kubelab.',
  ],
];

const MAKERS = /^(safe|inCluster|harmful|lastResort|continued|remedy|releaseAdvice)$/;
/** These name a button, a command or a step. */
const CAPTIONS = /^(labels?|title|action|summary|help|name)$/;
const DELETES_DATA = /\bdelete (?:the |this |its )?(?:claim|pvc|PersistentVolume|namespace)/i;

/** An imperative begins a sentence, or follows a condition or another imperative. In “Apply would”, Apply is a noun. */
function imperative(verbs: string): RegExp {
  return new RegExp(
    `(?:^|['"\`]|\\. )(?:${verbs}) (?!would )|(?:\\b(?:To|If) [^,.\\n]+,|, or|, so| and then) (?:${verbs.toLowerCase()}) `,
  );
}

function bareAdvice(file: string, text: string): readonly string[] {
  const [, verbs] = EXCEPTIONS.find(([files]) => files.test(file)) ?? [undefined, CHANGING];
  const pattern = verbs === undefined ? undefined : imperative(verbs);
  if (!pattern?.test(text)) return [];
  const search = (node: Node | null | undefined): readonly string[] => {
    if (!node) return [];
    const written = text.slice(node.start, node.end);
    const callee = node.type === 'CallExpression' && node.callee.type === 'Identifier' ? node.callee.name : '';
    if (MAKERS.test(callee)) return /^(safe|inCluster)$/.test(callee) && DELETES_DATA.test(written) ? [written] : [];
    const holder = node.type === 'Property' ? node.key : node.type === 'VariableDeclarator' ? node.id : undefined;
    if (holder?.type === 'Identifier' && CAPTIONS.test(holder.name)) return [];
    const words = wordsOf(node);
    if (pattern.test(words) && !isCaptionOrQuestion(words)) return [words];
    return (visitorKeys[node.type] ?? []).flatMap((key) =>
      [(node as unknown as Record<string, Node>)[key]].flat().flatMap(search),
    );
  };
  return search(parseSync(file, text, { astType: 'js' }).program).map((words) => `${file}: ${words.slice(0, 120)}`);
}

function wordsOf(node: Node): string {
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.raw).join('X');
  return node.type === 'Literal' && typeof node.value === 'string' ? node.value : '';
}

function isCaptionOrQuestion(words: string): boolean {
  return /^[^.]*\?/.test(words) || (words.split(' ').length <= 3 && !words.endsWith('.'));
}

test('each sentence that tells the user to change something declares its harm', () => {
  const sources = typescriptSources().filter(
    ({ file, isTest }) => !isTest && !/\/(testing\.ts|generated\/|dev\/)/.test(file),
  );
  expect(sources.flatMap(({ file, text }) => bareAdvice(file, text))).toEqual([]);
});

test.each([
  ["const note = 'To change it, delete the object and create it again.'", 1],
  ['const note = `It is full. Raise ${name}.`', 1],
  ["safe('Delete the claim')", 1],
  ["harmful('deletes-data', 'Delete the claim, and apply it again')", 0],
  ["const cardAction = { label: 'Scale past a quota' }", 0],
])('in a new folder, %s has %i findings', (code, count) => {
  expect(bareAdvice('lab-cluster/features/new/words.ts', code)).toHaveLength(count);
});
