// Measures the manifest worker from a keystroke to the warnings of its file, in a folder with many applications.
import type { ManifestMethod, ManifestMethods, SentText } from '../../editor/manifest-protocol.ts';
import { configMapText, deploymentText, serviceText, together } from '../manifests.ts';

export type Call = <M extends ManifestMethod>(
  method: M,
  params: ManifestMethods[M]['params'],
) => Promise<ManifestMethods[M]['result']>;

/** CPU time counts all threads of the process, and does not depend on other programs. */
export interface Time {
  readonly ms: number;
  readonly cpuMs: number;
}

/** The texts of files with ten objects each. Every tenth file has a wrong reference. */
export function manifestFiles(count: number): readonly string[] {
  return Array.from({ length: count }, (_, file) => {
    const parts = ['shop', 'cart', 'mail'].flatMap((part) => {
      const name = `${part}-${file}`;
      const map = file % 10 === 5 && part === 'cart' ? 'setings' : 'settings';
      const fields = `          ports: [{ containerPort: 80 }]\n          envFrom: [{ configMapRef: { name: ${name}-${map} } }]\n`;
      return [
        deploymentText(name, 2, 'nginx:1.27', fields),
        serviceText(name, 'ClusterIP', undefined, name),
        configMapText(`${name}-settings`),
      ];
    });
    return together(...parts, configMapText(`notes-${file}`));
  });
}

/**
 * Removes and types a letter of a reference in turn. `first` is the time until the first warnings, for which all files
 * are parsed.
 */
export async function typeInFolder(
  call: Call,
  texts: readonly string[],
  rounds: number,
): Promise<{ first: Time; times: Time[] }> {
  const files = texts.map((text, index) => ({ file: `bench:/folder/${index}.yaml`, text }));
  const { file = '', text = '' } = files[0] ?? {};
  const timed = async (sent: SentText, expected: number): Promise<Time> => {
    const [begun, cpu] = [performance.now(), process.cpuUsage()];
    await call('read', { file, text: sent });
    const warnings = await call('warnings', { file });
    if (warnings?.length !== expected) throw new Error(`expected ${expected} warnings: ${JSON.stringify(warnings)}`);
    const { user, system } = process.cpuUsage(cpu);
    return { ms: performance.now() - begun, cpuMs: (user + system) / 1000 };
  };
  await call('index', { files });
  await call('configureWarnings', { namespace: 'default', ignored: [], images: [], objects: '[]' });
  const first = await timed({ whole: text }, 0);
  const start = text.indexOf('tings } }');
  const times: Time[] = [];
  for (let round = 0; round < rounds; round++) {
    const removed = 1 - (round % 2);
    times.push(
      await timed(
        { edits: [{ start, end: start + removed, text: removed === 1 ? '' : 't' }], length: text.length - removed },
        removed,
      ),
    );
  }
  return { first, times };
}
