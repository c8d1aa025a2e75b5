// Builds a Dockerfile of a project. A step that fails is assumed, because the real build may have files and tools that
// this one lacks.
import type { Sim } from '../../../base/sim/sim.ts';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { putFile, putProgram } from '../../../components/node/runtime/image-files.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { Program } from '../../../unix/program.ts';
import { Builder, type Leniency } from '../build/builder.ts';
import type { Source } from '../build/copy-step.ts';
import { readDockerfile } from '../build/dockerfile.ts';
import { readIgnoreFile } from '../build/ignore-file.ts';
import { createProgress } from '../build/progress.ts';
import { filesOfStage, type Stage } from '../build/stage.ts';
import type { Call } from '../command.ts';
import { LocalContainers } from '../containers/local-containers.ts';
import { ImageStore } from '../image-store.ts';
import type { ProjectOrder } from './project-order.ts';
import { runBriefly } from './short-run.ts';

/** Undefined if the Dockerfile cannot be read, or lacks the target. */
export function lenientBuild(order: ProjectOrder): Stage | undefined {
  // The second build is for a RUN that does not end.
  return build(order, 'assume-failures') ?? build(order, 'assume-commands');
}

function build(order: ProjectOrder, leniency: Leniency): Stage | undefined {
  let stage: Stage | undefined;
  const builderOn = (sim: Sim): Program =>
    function* run(process) {
      const call: Call = {
        tool: 'docker',
        host: { sim, cpuClock: undefined, catalogue: () => undefined, change: () => false, onNamed() {} },
        process,
        catalogue: new ImageCatalogue(),
        store: new ImageStore('docker', process.files, new Map()),
        containers: new LocalContainers(),
        cache: new Map(),
        flags: new Map([['quiet', ['true']]]),
        operands: [],
      };
      const file = readDockerfile(order.text);
      const index = file.stages.findLastIndex(
        ({ name }) => order.target === undefined || name === order.target.toLowerCase(),
      );
      const args = new Map(Object.entries(order.args));
      stage = yield* new Builder({
        call,
        file,
        context: contextOf(order),
        args,
        progress: createProgress(call),
        leniency,
      }).build(index);
      return 0;
    };
  const volume = new Volume();
  putProgram(volume, '/docker', 'docker');
  runBriefly((sim) => ({ volume, programs: new Map([['docker', builderOn(sim)]]) }), { argv: ['/docker'] });
  return stage;
}

/** Simplified: the modes of the files are unknown, so every script can be executed. */
function contextOf({ context: { contents, unread }, ignoreText }: ProjectOrder): Source {
  const volume = new Volume();
  for (const [path, content] of contents)
    putFile(volume, toBytes(path), content, content.startsWith('#!') || path.endsWith('.sh') ? 0o755 : 0o644);
  return { files: filesOfStage({ volume }), root: '', isIgnored: readIgnoreFile(toBytes(ignoreText)), unread };
}
