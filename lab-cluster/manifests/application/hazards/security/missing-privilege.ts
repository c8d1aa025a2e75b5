// A command that needs root or a capability, in a container whose security context takes it away.
import type { SecurityContext } from '../../../../api/core/pod/spec/container.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { baseName, pathOfLine, startLineOf } from '../reading/command-lines.ts';
import { forContainers } from '../reading/pod-rule.ts';

const causes = defineWording({
  cannotRunCommand: () => ({ state: 'cannot run its command' }),
  sysctl: () => ({
    because: 'sysctl can change the kernel only as root in a privileged container',
    repair: safe('Set privileged to true and runAsUser to 0 for this container'),
  }),
  noNetAdmin: ({ program }: { program: string }) => ({
    because: `${program} needs the capability NET_ADMIN`,
    repair: safe('Add NET_ADMIN to securityContext.capabilities.add'),
  }),
  chownAsUser: () => ({
    because: 'chown needs root, and the container runs as another user',
    repair: safe('Set fsGroup for the pod instead'),
  }),
  chownDropped: () => ({
    because: 'chown needs the capability CHOWN, which the container drops',
    repair: safe('Add CHOWN to securityContext.capabilities.add'),
  }),
  packageManager: ({ program, isUser }: { program: string; isUser: boolean }) => {
    const obstacle = isUser ? 'the container does not run as root' : 'the root file system is read-only';
    return {
      because: `${program} writes to the system folders, but ${obstacle}`,
      repair: safe('Use an image that has the packages'),
    };
  },
});

export const missingPrivilege = defineRule<Finding>(
  forContainers(function* (placed, { spec }) {
    const line = startLineOf(placed);
    if (line === undefined || (!line.hasProgram && line.shell === undefined)) return;
    const own = placed.container.securityContext ?? {};
    const context = { ...spec.securityContext, ...own } as SecurityContext;
    for (const { words, isGuarded } of line.statements ?? []) {
      const need = isGuarded ? undefined : unmetNeed(words, context);
      if (need === undefined) continue;
      const path = pathOfLine(line);
      yield {
        name: 'command-needs-privilege',
        outcome: 'may-fail',
        ...causes.cannotRunCommand(),
        stopsPod: 'at-start',
        path,
        ...need,
      };
      return;
    }
  }),
);

function unmetNeed(
  [first = '', ...rest]: readonly string[],
  context: SecurityContext,
): Pick<Finding, 'because' | 'repair'> | undefined {
  const { runAsUser, runAsNonRoot, privileged, capabilities = {}, readOnlyRootFilesystem } = context;
  const program = baseName(first);
  const has = (list: readonly string[] | undefined, name: string): boolean =>
    list?.some((one) => new RegExp(`^(?:(?:CAP_)?${name}|ALL)$`, 'i').test(one)) === true;
  const isUser = runAsUser === undefined ? runAsNonRoot === true : runAsUser !== 0;
  if (program === 'sysctl' && rest.some((word) => word.includes('=')) && (privileged !== true || isUser))
    return causes.sysctl();
  if (/^ip6?tables$/.test(program) && privileged !== true && !has(capabilities.add, 'NET_ADMIN'))
    return causes.noNetAdmin({ program });
  if (program === 'chown' && isUser) return causes.chownAsUser();
  if (program === 'chown' && privileged !== true && has(capabilities.drop, 'CHOWN') && !has(capabilities.add, 'CHOWN'))
    return causes.chownDropped();
  if (!/^(?:apk|apt|apt-get|yum|dnf)$/.test(program) || !(isUser || readOnlyRootFilesystem === true)) return undefined;
  return causes.packageManager({ program, isUser });
}
