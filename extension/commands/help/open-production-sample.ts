// Opens the first sample with what production needs: a probe, a preStop hook, spreading over zones and a
// PodDisruptionBudget.
import { defineCommand } from '../command.ts';
import { openSample } from './open-sample.ts';

export const openProductionSample = defineCommand({
  id: 'kubelab.openProductionSample',
  title: 'Open a Sample for Production',
  palette: false,
  picker: { name: 'samples', hint: 'with a probe and a disruption budget' },
  run: (app) => openSample.run(app, 'production-app.yaml'),
});
