// Adds a breakpoint: the cluster pauses at an event, at the change of a field, or at a write of a component.
import { defineCommand, when } from './command.ts';

export const addBreakpoint = defineCommand({
  id: 'kubelab.addBreakpoint',
  title: 'Add a Breakpoint…',
  icon: '$(debug-breakpoint)',
  menus: [
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem =~ /^(object|component)\\./', group: '6_debug@1' },
    { menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '6_debug@1' },
  ],
  async run(app, argument) {
    if (await app.ensureCluster()) await (await import('../debug/questions.ts')).addBreakpoint(app, argument);
  },
});
