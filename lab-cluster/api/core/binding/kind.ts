// Binding: assigns a pod to a node. The server carries it out and does not store it. The scheduler sends its bindings
// to pods/binding.
import { type Kind, defineKind } from '../../kind.ts';
import { nameColumn } from '../../shared/columns.ts';
import type { ObjectReference } from '../../shared/object/object-reference.ts';
import type { KubeObject } from '../../shared/object/object.ts';

export interface Binding extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'Binding';
  readonly target: ObjectReference;
}

export const bindings: Kind<Binding> = defineKind<Binding>({
  group: '',
  version: 'v1',
  kind: 'Binding',
  plural: 'bindings',
  singular: 'binding',
  shortNames: [],
  categories: [],
  namespaced: true,
  computed: true,
  verbs: ['create'],
  subresources: [],
  columns: [nameColumn],
});
