// Tests the texts that name an overlay.
import { expect, test } from 'vitest';
import { overlayCommand } from './places.ts';

test('the command for an overlay with a chart is one that can render it', () => {
  expect(
    [['/prod/kustomization.yaml'], ['/prod/charts/a/Chart.yaml']].map((paths) =>
      overlayCommand('apply', 'prod', paths),
    ),
  ).toEqual(['kubectl apply -k prod', 'kustomize build --enable-helm prod | kubectl apply -f -']);
});
