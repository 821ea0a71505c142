<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { t } from './words'

/** Tells staff why a case or its additions are hidden from the community, and a dispatcher what they can do. */
const props = defineProps<{ view: CaseView }>()
const reason = computed(() => props.view.kept_for!)
</script>

<template>
  <p class="soft">
    {{ t.keptFor[reason] }}
    <template v-if="allows(view, 'release')">
      {{ reason === 'later_words' ? t.releaseWords : t.releaseCase }}
    </template>
  </p>
</template>
