// A command writes to a volume or a root file system that is read-only.
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { baseName, commandLinesOf, pathOfLine } from '../reading/command-lines.ts';
import { absolutePath, type Mount, mountAt, mountsOf, sourceName } from '../reading/mounts.ts';
import { forContainers } from '../reading/pod-rule.ts';
import type { Statement } from '../reading/script.ts';

const causes = defineWording({
  readOnly: ({ file, mount, isImage }: { file: string; mount: Mount | undefined; isImage: boolean }) => {
    const [cause, text] =
      mount === undefined
        ? ['readOnlyRootFilesystem is true and no volume is mounted there', 'Mount an emptyDir at that folder']
        : mount.isProjected || isImage
          ? [
              `${sourceName(mount)} is always mounted read-only`,
              `Copy the files to an emptyDir and change them there${isImage ? '' : ', or set defaultMode for permissions'}`,
            ]
          : [`${sourceName(mount)} is mounted with readOnly`, 'Remove readOnly, or write to another folder'];
    return {
      state: 'cannot write its files',
      because: `the command changes ${file}, but ${cause}`,
      repair: safe(text),
    };
  },
});

export const readOnlyWrite = defineRule<Finding>(
  forContainers(function* (placed, workload) {
    const isRootReadOnly = placed.container.securityContext?.readOnlyRootFilesystem === true;
    const mounts = mountsOf(placed, workload);
    if (!isRootReadOnly && mounts.length === 0) return;
    for (const line of commandLinesOf(placed)) {
      const files = (line.statements ?? [])
        .flatMap(writtenBy)
        .filter((file) => /^\/(?!dev\/|proc\/|sys\/|\$)/.test(file) && !file.includes('..'));
      for (const file of files) {
        const mount = mountAt(absolutePath(file), mounts);
        const isImage = mount?.volume?.image !== undefined;
        const isReadOnly =
          isImage ||
          mount?.isProjected === true ||
          mount?.mount.readOnly === true ||
          mount?.volume?.persistentVolumeClaim?.readOnly === true;
        // In most images /var/run is a link to /run.
        if (mount === undefined ? !isRootReadOnly || /^(?:\/var)?\/run\b|\$/.test(file) : !isReadOnly) continue;
        yield {
          name: 'write-to-read-only',
          outcome: 'may-fail',
          stopsPod: 'at-start',
          path: pathOfLine(line),
          ...causes.readOnly({ file, mount, isImage }),
        };
        break;
      }
    }
  }),
);

function writtenBy({ words: [program = '', ...rest], outputs, isGuarded }: Statement): readonly string[] {
  if (isGuarded) return [];
  const name = baseName(program);
  const operands = rest.filter((word) => !word.startsWith('-'));
  if (/^(?:touch|tee|chmod|chown|chgrp)$/.test(name)) return [...outputs, ...operands];
  const changesLast = (/^(?:cp|mv)$/.test(name) && !rest.includes('-t')) || (name === 'sed' && rest.includes('-i'));
  return changesLast ? [...outputs, ...operands.slice(-1)] : outputs;
}
