// Since version 1.29, BusyBox's nslookup fails unless every domain of the search list has the name. A loop around it
// never ends.
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { pathOfLine, startLineOf } from '../reading/command-lines.ts';
import { imageOf } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

const SHORT_NAME = /^[a-z][\w-]*(?:\.[\w-]+(?:\.svc)?)?$/;

const causes = defineWording({
  shortName: ({ host, service, namespace }: { host: string; service: string | undefined; namespace: string }) => ({
    state: 'waits forever',
    because: `nslookup in BusyBox 1.29 and later reports a failure for the short name ${host}, even if the Service exists`,
    repair: safe(`Look up ${service}.${namespace}.svc.cluster.local`),
  }),
});

export const busyboxLookup = defineRule<Finding>(
  forContainers(function* (placed, { object }, around) {
    const line = startLineOf(placed);
    const awaited = (line?.statements ?? []).filter(({ loop }) => loop === 'until').map(({ words }) => words);
    // In `nslookup db | grep Address`, the second command decides.
    if (line === undefined || awaited.some(([program]) => program === 'grep')) return;
    const host = awaited.find(
      ([program, name = '', server]) => program === 'nslookup' && SHORT_NAME.test(name) && server === undefined,
    )?.[1];
    if (host === undefined) return;
    const { name, tag } = imageOf(placed.container, around);
    if (name !== 'busybox' || Number(/^1\.(\d+)/.exec(tag)?.[1]) < 29 || /\.(?:com|org|net|io)$/.test(host)) return;
    const [service, namespace = object.metadata.namespace ?? 'NAMESPACE'] = host.split('.');
    yield {
      name: 'lookup-of-short-name',
      outcome: 'can-hang',
      path: pathOfLine(line),
      ...causes.shortName({ host, service, namespace }),
    };
  }),
);
