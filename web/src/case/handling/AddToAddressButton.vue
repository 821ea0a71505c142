<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CaseView } from '../../api/types'
import { ActionForm } from '../../steps/lazyForm'
import Sheet from '../../ui/Sheet.vue'
import { extendAddress } from './address'
import { t } from './words'

/**
 * Opens the correction of the place, filled in with an answer or an addition. Not for a confidential report, whose
 * words must not reach the department by way of the address.
 */
const props = defineProps<{ view: CaseView; text: string }>()
const emit = defineEmits<{ done: [] }>()
const isOpen = ref(false)
const address = computed(() => extendAddress(props.view.address ?? '', props.text))

function onDone() {
  isOpen.value = false
  emit('done')
}
</script>

<template>
  <div v-if="!view.confidential" class="unprinted">
    <button v-if="address !== view.address" type="button" class="button" aria-haspopup="dialog" @click="isOpen = true">
      {{ t.useAsPlace }}
    </button>
    <Sheet v-model="isOpen" :title="t.useAsPlace">
      <ActionForm
        :view="{ ...view, given: { address }, fixed: { reason: t.placeFromAnswer } }"
        step="correct_place"
        is-fixed
        @done="onDone"
      />
    </Sheet>
  </div>
</template>
