<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../../api/steps'
import { hasRole } from '../../session/session'
import Highlighted from '../../ui/Highlighted.vue'
import Additions from '../Additions.vue'
import { listOpenReturns } from '../city/returns'
import { isFromMergedReport } from '../pictures'
import { extractAdditions } from '../timeline'
import { t } from '../words'
import { useCase } from './state'

/** What was reported and added, with the case's pictures and recordings. */
defineProps<{ showsText: boolean }>()

const AddToAddressButton = defineAsyncComponent(() => import('../handling/AddToAddressButton.vue'))
const DecisionOrigin = defineAsyncComponent(() => import('../handling/DecisionOrigin.vue'))
const ConfidentialNotice = defineAsyncComponent(() => import('../confidential/ConfidentialNotice.vue'))
const KeptNotice = defineAsyncComponent(() => import('../confidential/KeptNotice.vue'))
const Pictures = defineAsyncComponent(() => import('../Pictures.vue'))

const { view, text, placeWords, files, timelineLines, wording, isLead, isPhone, onStepDone } = useCase()
/** The text to show. At a desk it omits the title (its first line), which is already in the page's heading. */
const body = computed(() =>
  view.value?.title && !isPhone ? text.value.slice(text.value.indexOf('\n') + 1) : text.value,
)
/** The additions to show. Staff see the city's reason for a return in a separate notice instead. */
const additions = computed(() => {
  const noticed = view.value && !hasRole('resident') ? listOpenReturns(view.value) : []
  return extractAdditions(timelineLines.value).filter(({ text }) => !noticed.some(each => each.text === text))
})
const ownFiles = computed(() =>
  files.value.filter(
    each =>
      !isFromMergedReport(each, view.value) &&
      !(each.kind === 'photo' && each.url && wording.value?.shownPhotos.includes(each.media_id)),
  ),
)
</script>

<template>
  <p v-if="showsText" class="text"><Highlighted :text="body" :words="placeWords" /></p>
  <p v-if="view?.merged_count" class="soft">{{ t.alsoReported(view.merged_count) }}</p>
  <Additions v-slot="addition" :added="additions">
    <AddToAddressButton
      v-if="view && allows(view, 'correct_place')"
      :view="view"
      :text="addition.text"
      @done="onStepDone"
    />
  </Additions>
  <DecisionOrigin v-if="view?.decision" :decision="view.decision" />
  <ConfidentialNotice v-if="view?.confidential && (view.text || !view.withheld)" :view="view" />
  <p v-else-if="view?.withheld && hasRole('resident')" class="soft">{{ t.isOfAnother }}</p>
  <KeptNotice v-else-if="view?.kept_for && !hasRole('resident')" :view="view" />
  <p v-else-if="view?.withheld" class="soft">{{ t.isNotForRole }}</p>

  <Pictures v-if="files.length" :files="ownFiles" :view="view" :is-lead="isLead" @done="onStepDone" />
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
