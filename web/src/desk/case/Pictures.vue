<script setup lang="ts">
import { computed } from 'vue'
import type { EvidenceFile } from '../../api/types'
import { t } from './words'

/** What was seen when it was reported, and after the work: the latest large, the others beside it. */
const props = defineProps<{ files: EvidenceFile[] }>()

const stages = computed(() => {
  const shown = props.files.filter(({ url }) => url)
  const stageOf = ({ stage }: EvidenceFile) => (stage === 'report' ? 'before' : 'after')
  const found = ['before', 'after'].map(stage => {
    const all = shown.filter(file => stageOf(file) === stage).reverse()
    return {
      stage,
      pictures: all.filter(({ kind }) => kind !== 'document'),
      documents: all.filter(({ kind }) => kind === 'document'),
    }
  })
  return found.filter(({ pictures, documents }) => pictures.length || documents.length)
})
</script>

<template>
  <p v-if="!stages.length" class="soft">{{ t.noPictures }}</p>
  <div v-else class="stages" :class="{ one: stages.length === 1 }">
    <figure v-for="{ stage, pictures, documents } in stages" :key="stage">
      <div class="pictures">
        <template v-for="(file, index) in pictures" :key="file.media_id">
          <video v-if="file.kind === 'video'" :src="file.url!" :poster="file.poster_url ?? undefined" :aria-label="t.picture(t.stages[stage]!, index + 1)" controls preload="none" />
          <a v-else :href="file.url!" target="_blank" rel="noreferrer"><img :src="file.url!" :alt="t.picture(t.stages[stage]!, index + 1)"></a>
        </template>
      </div>
      <figcaption>
        {{ t.stages[stage] }}
        <a v-for="file in documents" :key="file.media_id" :href="file.url!" target="_blank" rel="noreferrer">{{ t.document }}</a>
      </figcaption>
    </figure>
  </div>
</template>

<style scoped>
.stages {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(2, minmax(0, 1fr));
}
figure {
  margin: 0;
}
.pictures {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(4, minmax(0, 1fr));
}
.pictures > * {
  aspect-ratio: 1;
}
.pictures > :first-child {
  aspect-ratio: 3 / 2;
  grid-column: 1 / -1;
}
/* Before the work there is nothing to compare: the first two are large. */
.one {
  grid-template-columns: minmax(0, 1fr);
}
.one .pictures > * {
  aspect-ratio: 3 / 2;
  grid-column: auto;
}
.one .pictures > :nth-child(-n + 2) {
  grid-column: span 2;
}
img,
video {
  width: 100%;
  height: 100%;
  border-radius: var(--round);
  background: var(--sunk);
  object-fit: cover;
}
figcaption {
  display: flex;
  gap: var(--gap-4);
  margin-top: var(--gap-2);
  color: var(--ink-soft);
}
@media print {
  .pictures > * {
    max-height: 6cm;
  }
}
</style>
