// A container of the project's own image runs a script, or probes a path, that the source code doesn't have.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { scriptOf } from '../../../../components/node/images/script-of.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { CANNOT_START, failingProbe } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import { PROBES } from '../reading/command-lines.ts';
import { imageOf } from '../reading/image-facts.ts';
import { absolutePath, mountAt, mountsOf } from '../reading/mounts.ts';
import { forContainers } from '../reading/pod-rule.ts';

const causes = defineWording({
  scriptMissing: ({ script, dockerfile }: { script: string; dockerfile: string }) => ({
    because: `it runs ${script}, but ${dockerfile} copies no such file`,
    repair: safe('Correct the name of the script, or copy it into the image'),
  }),
  routeMissing: ({
    probed,
    route,
    dockerfile,
    path,
  }: {
    probed: string;
    route: string;
    dockerfile: string;
    path: Path;
  }) => ({
    because: `the probe asks for ${probed}, but the code that ${dockerfile} copies has ${route}`,
    repair: { ...safe(`Set the path to ${route}`), edits: [{ op: 'set', path, value: route } as const] },
  }),
});

export const ownCode = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const { container } = placed;
    const { project, workingDir = '/' } = imageOf(container, around).traits ?? {};
    if (project?.gaps === undefined) return;
    const { dockerfile, gaps } = project;
    const script = scriptOf([...(container.command ?? []), ...(container.args ?? [])]);
    if (script !== undefined && gaps.scripts.includes(script)) {
      const isMounted =
        mountAt(absolutePath(script, container.workingDir ?? workingDir), mountsOf(placed, workload)) !== undefined;
      const path = [...placed.path, container.command?.includes(script) ? 'command' : 'args'];
      if (!isMounted)
        yield {
          name: 'command-not-in-image',
          outcome: 'may-fail',
          ...CANNOT_START,
          path,
          ...causes.scriptMissing({ script, dockerfile }),
        };
    }
    if (gaps.health === undefined || project.runs === 'server') return;
    const { route, unknownPaths } = gaps.health;
    for (const probe of PROBES) {
      const probed = container[probe]?.httpGet?.path ?? '';
      if (!unknownPaths.includes(probed)) continue;
      const path = [...placed.path, probe, 'httpGet', 'path'];
      const cause = causes.routeMissing({ probed, route, dockerfile, path });
      yield { name: 'probe-misses-container', outcome: 'may-fail', ...failingProbe(probe), path, ...cause };
    }
  }),
);
