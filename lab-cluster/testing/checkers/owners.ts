// Checks that an object has one controller at most, and that a pod passes to another one only after the first has
// released it. The claim of a StatefulSet may pass directly from the set to a pod.
import { controllerOf } from '../../api/shared/object/object.ts';
import type { CheckerFactory } from './checker.ts';

export const owners: CheckerFactory = () => ({
  name: 'an object has one controller',
  onChange({ object, plural, next, previous }) {
    if (next === undefined) return [];
    const controllers = (next.metadata.ownerReferences ?? []).filter(({ controller }) => controller === true);
    if (controllers.length > 1)
      return [`${object}: controlled by ${controllers.map(({ name }) => name).join(' and ')}`];
    const [now] = controllers;
    const before = plural === 'pods' && previous !== undefined ? controllerOf(previous) : undefined;
    return now === undefined || before === undefined || now.uid === before.uid
      ? []
      : [`${object}: ${now.name} took it from ${before.name}`];
  },
});
