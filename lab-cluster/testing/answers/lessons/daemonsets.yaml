2:
  harmless:
    "vi: drop tolerations.effect": A toleration without an effect matches all effects.
