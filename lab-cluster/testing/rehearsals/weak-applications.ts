// Small applications with one known weakness each, and their repaired twins. Both the weaknesses and their labels come
// from a model. In a file, the first character of a line says where it belongs: a space to both, `-` to the weak one,
// `+` to the twin, and `<` to the previous version. The comment `# CAUSE in SCENARIO` marks the line that the finding
// must name.
import { readdirSync, readFileSync } from 'node:fs';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import type { ChangeSide } from '../../features/change/change-types.ts';
import type { RehearsalRequest, Report } from '../../features/rehearsal/rehearsal-types.ts';
import { rehearse } from '../../features/rehearsal/rehearse.ts';

export interface WeakApplication {
  readonly weak: string;
  readonly twin: string;
  readonly from: RehearsalRequest['from'];
  readonly cause: string;
  readonly scenario: string;
  readonly line: number;
}

const FOLDER = 'lab-cluster/testing/rehearsals/testdata';
const MARK = / # (\S+) in (\S+)$/m;

export function weaknessNames(): readonly string[] {
  return readdirSync(FOLDER)
    .flatMap((file) => (file.endsWith('.txt') ? [file.slice(0, -4)] : []))
    .sort();
}

export function weakApplication(name: string): WeakApplication {
  const lines = readFileSync(`${FOLDER}/${name}.txt`, 'utf8').split(/\r?\n/);
  const textOf = (signs: RegExp): string =>
    lines.map((line) => (signs.test(line) ? `${line.slice(1)}\n` : '')).join('');
  const [weak, twin, previous] = [textOf(/^[ -]/), textOf(/^[ +]/), textOf(/^</)];
  const [, cause = '', scenario = ''] = MARK.exec(weak) ?? [];
  const line = weak.split('\n').findIndex((each) => MARK.test(each)) + 1;
  return {
    weak,
    twin,
    cause,
    scenario,
    line,
    from: previous === '' ? undefined : [{ path: 'old.yaml', text: previous }],
  };
}

export async function reportOf(text: string, request: Partial<RehearsalRequest> = {}): Promise<Report> {
  const sideOf = (own: string): ChangeSide => ({
    request: { paths: ['/app.yaml'] },
    files: filesInMemory({ '/app.yaml': own }),
  });
  const [old] = request.from ?? [];
  const sides = old && 'text' in old ? { previous: sideOf(old.text), next: sideOf(text), images: [] } : undefined;
  const result = await rehearse({ sources: [{ path: 'app.yaml', text }], sides, ...request });
  if (result.type !== 'report') throw new Error(JSON.stringify(result));
  return result.report;
}
