// A packet only opens a connection, and the kernel accepts that even for a program that hangs or fails. This says what
// a client gets.
import type { Delivery } from '../../components/network/walk.ts';
import { systemsOf } from '../../components/node/runtime/container-systems.ts';
import { type ContainerRecord, containersAt } from '../../components/node/runtime/container-table.ts';
import { ListeningSocket } from '../../unix/sockets/listening-socket.ts';

const REPLIES = {
  hang: { text: 'sent no answer', failure: 'timed out', verdict: 'The connection opens, but the program hangs.' },
  fail: {
    text: 'failed the request',
    failure: 'error',
    verdict: 'The connection opens, but the program fails the request.',
  },
};

/** Undefined if the program behind the port has no fault. */
export function faultyReply(delivery: Delivery | undefined): (typeof REPLIES)['hang'] | undefined {
  if (delivery === undefined) return undefined;
  const { machine, packet } = delivery;
  const hasPort = ({ id, program }: ContainerRecord): boolean => {
    const files =
      systemsOf(machine)
        .get(id)
        ?.program.flatMap(({ descriptors }) => [...descriptors.values()]) ?? [];
    return [program, ...files.filter((file) => file instanceof ListeningSocket)].some(({ ports }) =>
      ports.includes(packet.destinationPort),
    );
  };
  const fault = containersAt(machine, packet.destination).find(
    (each) => each.fault && each.state === 'running' && hasPort(each),
  )?.fault;
  return fault && REPLIES[fault];
}
