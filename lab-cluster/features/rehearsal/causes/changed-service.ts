// An upgrade changes a Service at once, while its pods change one by one.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';

const words = defineWording({
  changed: ({ name, service }: { name: 'selector' | 'ports'; service: KubeObject }) => ({
    because: `the upgrade changes the ${name} of Service ${service.metadata.name} while the old pods still serve it`,
    advice: safe(
      name === 'ports'
        ? 'Keep the port, and use a name as targetPort in both versions'
        : 'Give the pods the new labels in one release, and change the selector in the next',
    ),
  }),
});

export const changedService = defineCause({
  name: 'changed-service',
  verdict: 'finding',
  explain(symptom, run) {
    if (symptom.type !== 'loss' || run.disturbance !== 'update') return undefined;
    const { service, fate } = symptom;
    const first = run.store.versionsOf(run.keyOf(service))[0]?.value;
    const name = fate === 'no-pods' ? 'selector' : 'ports';
    const hasPort = symptom.pod?.spec.containers.some(({ ports }) => ports?.some(({ containerPort }) => containerPort === symptom.port));
    if ((name === 'ports' && hasPort !== false) || deepEqual(valueAt(first, ['spec', name]), service.spec[name])) return undefined;
    return { object: service, field: ['spec', name], ...words.changed({ name, service }) };
  },
});
