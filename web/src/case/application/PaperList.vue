<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Application } from '../../api/types'
import CasePhoto from '../../media/CasePhoto.vue'
import { t as sending } from './sending/words'
import { t } from './words'

/** An application's papers, each with its state and with the photos that a resident has sent of it. */
const props = defineProps<{ caseId: string; application: Application }>()

const evidence = useQuery(() => url('/cases/{case_id}/evidence', { case_id: props.caseId }))
const papers = computed(() => {
  const { item, missing = [], photos = [] } = props.application
  return item.papers.map(name => ({
    name,
    isMissing: missing.includes(name),
    wasSent: photos.some(({ paper }) => paper === name),
    files: (evidence.data.value?.items ?? []).filter(
      file =>
        file.url &&
        file.kind === 'photo' &&
        photos.some(each => each.paper === name && each.media_id === file.media_id),
    ),
  }))
})
</script>

<template>
  <ul class="papers">
    <li v-for="paper in papers" :key="paper.name">
      {{ paper.name }} ·
      <strong v-if="paper.isMissing" class="missing">{{ paper.wasSent ? sending.notAccepted : t.isMissing }}</strong>
      <span v-else class="soft">{{ application.to_check && paper.wasSent ? sending.isSent : t.isReceived }}</span>
      <div v-if="paper.files.length" class="wrap">
        <div v-for="file in paper.files" :key="file.media_id" class="photo">
          <CasePhoto :file="file" :label="paper.name" />
        </div>
      </div>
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
