<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { Application, CaseView } from '../../api/types'
import CasePhoto from '../../media/CasePhoto.vue'
import { ActionForm } from '../../steps/lazyForm'
import { t as sending } from './sending/words'
import { t } from './words'

/** An application's papers, each with its state and with the photos that a resident has sent of it. */
const props = defineProps<{ caseView: CaseView; application: Application }>()
const emit = defineEmits<{ done: [] }>()

const evidence = useQuery(() => url('/cases/{case_id}/evidence', { case_id: props.caseView.case_id }))
const papers = computed(() => {
  const { item, missing = [], photos = [], unchecked = [] } = props.application
  return item.papers.map(name => ({
    name,
    isMissing: missing.includes(name),
    isUnchecked: unchecked.includes(name),
    wasSent: photos.some(({ paper }) => paper === name),
    files: (evidence.data.value?.items ?? []).filter(
      file =>
        file.url &&
        file.kind === 'photo' &&
        photos.some(each => each.paper === name && each.media_id === file.media_id),
    ),
  }))
})
/** A photo can be removed until the window has accepted its paper, or the application has been decided. */
const mayRemove = computed(
  () => allows(props.caseView, 'remove_evidence') && !['answered', 'checked', 'closed'].includes(props.caseView.state),
)
const removing = ref('')

function onRemoved() {
  removing.value = ''
  emit('done')
}
</script>

<template>
  <ul class="papers">
    <li v-for="paper in papers" :key="paper.name">
      {{ paper.name }} ·
      <strong v-if="paper.isMissing" class="missing">{{ paper.wasSent ? sending.notAccepted : t.isMissing }}</strong>
      <span v-else class="soft">{{ paper.isUnchecked ? sending.isSent : t.isReceived }}</span>
      <div v-if="paper.files.length" class="wrap">
        <div v-for="(file, index) in paper.files" :key="file.media_id" class="photo">
          <CasePhoto :file="file" :label="paper.name" />
          <button
            v-if="mayRemove && (paper.isUnchecked || paper.isMissing || caseView.state === 'cancelled')"
            type="button"
            class="button plain unprinted"
            :aria-label="sending.removePhotoOf(paper.name, index + 1)"
            @click="removing = file.media_id"
          >
            {{ sending.removePhoto }}
          </button>
        </div>
      </div>
      <ActionForm
        v-if="paper.files.some(file => file.media_id === removing)"
        :key="removing"
        :view="{ ...caseView, fixed: { media: removing } }"
        step="remove_evidence"
        @done="onRemoved"
        @cancel="removing = ''"
      />
    </li>
  </ul>
</template>

<style scoped>
.missing {
  color: var(--lantern);
}
.photo {
  width: var(--picture-width, 9rem);
  margin-block: var(--gap-1) var(--gap-2);
}
</style>
