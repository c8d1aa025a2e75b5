// Adds a breakpoint: the cluster pauses at an event, at the change of a field, or at a write of a component.
import { defineCommand } from '../command.ts';

export const addBreakpoint = defineCommand({
  id: 'kubelab.addBreakpoint',
  title: 'Add a Breakpoint…',
  icon: '$(debug-breakpoint)',
  picker: { name: 'inspect', hint: 'pause at an event, or when a field changes' },
  menus: [
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem =~ /^component\\./', group: '6_debug@1' },
  ],
  async run(app, argument) {
    if (await app.ensureCluster()) await (await import('../../debug/questions.ts')).addBreakpoint(app, argument);
  },
});
