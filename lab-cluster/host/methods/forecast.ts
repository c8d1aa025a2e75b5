// The methods that say what Apply would do. They are no inputs, and also answer while the cluster is paused.
import { loadHelm } from '../../clients/helm/load-helm.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { loadForecasts } from '../../features/forecast/load-forecasts.ts';
import { optional, text } from './checks.ts';
import { defineMethod } from './method.ts';
import { chartParams, needList, textList, usingStandIns } from './releases.ts';

export const forecastTexts = defineMethod({
  name: 'forecastTexts',
  params: { texts: textList, namespace: text },
  run: ({ cluster }, { texts, namespace }) => loadForecasts().forecastTexts(cluster, texts, namespace),
});

export const forecastRelease = defineMethod({
  name: 'forecastRelease',
  params: { ...chartParams, needs: optional(needList) },
  run: ({ cluster }, { files, needs, ...request }) =>
    loadForecasts().forecastRelease(
      cluster,
      loadHelm(),
      filesInMemory(files),
      request,
      needs && ((api) => usingStandIns(api, needs, request.namespace)),
    ),
});
