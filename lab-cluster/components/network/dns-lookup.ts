// The record of a DNS query. The programs of a pod and `kubelab packet` both make it here.
import type { DnsReply } from '../../unix/network.ts';
import type { AskedName, PacketWalk } from './packet-walk-types.ts';

/** `way` is that of the query. Without a reply, no server has answered. */
export function askedName(name: string, way: PacketWalk, reply: DnsReply | undefined): AskedName {
  const { code = 'timeout', records = [] } = reply ?? {};
  return {
    name,
    code,
    answers: records.flatMap(({ type, data }) => (type === 'CNAME' ? [] : data)),
    alias: records.find(({ type }) => type === 'CNAME')?.data.replace(/\.$/, ''),
    server: way.hops[0]?.destination ?? '',
    loss: way.outcome === 'answered' ? undefined : way.end,
    allowance: way.hops.map(({ act }) => act).find((act) => act?.type === 'allowed'),
  };
}
