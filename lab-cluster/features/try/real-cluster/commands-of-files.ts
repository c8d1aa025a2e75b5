// Writes the commands for a real cluster without trying the project first.
import { withoutSecrets } from '../../../explain/judge/report-filter.ts';
import type { Project } from '../../../manifests/project/project-types.ts';
import { releaseOf } from '../../../manifests/project/release.ts';
import type { RealCommands } from '../../../pictures/real-clusters.ts';
import { needsToTry } from '../try-project.ts';
import { realCommands } from './commands.ts';

export function commandsOfFiles(project: Project): RealCommands {
  const release = releaseOf(project);
  const { model, needs } = needsToTry(project, release, project.images().definitions());
  const request = { project, cluster: {}, ignored: [], showPath: String, progress: () => undefined };
  const { around } = model;
  return withoutSecrets(
    realCommands({ request, release, model, needs }),
    around.ofKind('Secret'),
    () => around.objects,
  );
}
