// The reference to a node in the events of the node controllers: its name and uid, without a version.
// Models pkg/controller/util/node/controller_utils.go.
import type { EventSubject } from '../../client/event-recorder.ts';

export function nodeReference(name: string, uid: string): EventSubject {
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, uid } };
}
