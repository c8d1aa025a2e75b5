// Asks the manifest worker for references in a folder of 1,000 objects, whose 300 Deployments share a ConfigMap and a
// label.
import { configMapText, together } from '../manifests.ts';
import { type Call, manifestFiles } from './warnings.ts';

interface Measured {
  readonly what: string;
  readonly places: number;
  /** The first includes the parsing. */
  readonly times: readonly number[];
}

const POLICY =
  'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: all }\nspec: { podSelector: { matchLabels: { team: red } } }\n';

export async function searchInFolder(call: Call, rounds: number): Promise<readonly Measured[]> {
  const files = manifestFiles(100).map((written, index) => {
    const text = written
      .replaceAll('envFrom: [', 'envFrom: [{ configMapRef: { name: shared } }, ')
      .replaceAll('      labels:\n', '      labels:\n        team: red\n')
      .replaceAll('          ports:', '          env: [{ name: MAIL_HOST, value: mail-0 }]\n          ports:');
    return {
      file: `bench:/folder/${index}.yaml`,
      text: index === 0 ? together(text, configMapText('shared'), POLICY) : text,
    };
  });
  await call('index', { files });
  const { file = '', text = '' } = files[0] ?? {};
  const at = (before: string) => ({
    file,
    text,
    offset: text.indexOf(before) + before.length,
    namespace: 'default',
    isInWorkspace: true,
    others: [],
  });
  const references = (before: string) => async () => (await call('references', at(before))).length;
  const rename = async (): Promise<number> => {
    const renaming = await call('rename', { ...at('name: shar'), name: 'common' });
    return 'changes' in renaming ? renaming.changes.length : 0;
  };
  const searches = [
    ['references to a ConfigMap with one user', 2, references('name: cart-0-set')],
    ['references to a ConfigMap of all workloads', 301, references('name: shar')],
    ['references to a Service that all workloads call', 301, references('value: mail')],
    ['references to a label of all workloads', 301, references('team: r')],
    ['references to the label key app', 3, references('        ap')],
    ['renaming the ConfigMap of all workloads', 301, rename],
  ] as const;
  const measured: Measured[] = [];
  for (const [what, places, search] of searches) {
    const times: number[] = [];
    for (let round = 0; round < rounds; round++) {
      const begun = performance.now();
      const found = await search();
      times.push(performance.now() - begun);
      if (found !== places) throw new Error(`${what}: expected ${places} places, but found ${found}`);
    }
    measured.push({ what, places, times });
  }
  return measured;
}
