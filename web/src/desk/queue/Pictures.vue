<script setup lang="ts">
import { computed } from 'vue'
import type { EvidenceFiles } from '../../api/types'
import { t } from './words'

/** The files of a case: what was reported on the left, what was done on the right. */
const props = defineProps<{ files: EvidenceFiles | null }>()

const STAGES: Record<string, () => string> = { report: () => t.before, result: () => t.after, check: () => t.checked }
const groups = computed(() =>
  Object.entries(STAGES)
    .map(([stage, name]) => ({
      stage,
      name: name(),
      files: props.files?.items.filter(each => each.stage === stage && each.url) ?? [],
    }))
    .filter(({ files }) => files.length),
)
</script>

<template>
  <div v-if="groups.length" class="groups" :class="{ three: groups.length >= 3 }">
    <figure v-for="group in groups" :key="group.stage">
      <figcaption class="soft">{{ group.name }}</figcaption>
      <a v-for="(file, index) in group.files" :key="file.media_id" :href="file.url!" target="_blank" rel="noreferrer">
        <img v-if="file.kind !== 'document'" :src="file.poster_url ?? file.url!" :alt="t.photo(group.name, index + 1)" loading="lazy">
        <span v-else class="paper">{{ t.file }}</span>
        <span v-if="file.kind === 'video'" class="film">{{ t.video }}</span>
      </a>
    </figure>
  </div>
  <p v-else-if="files" class="soft">{{ t.noPhotos }}</p>
</template>

<style scoped>
.groups {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(min(17rem, 100%), 1fr));
}
/* Before, after and when checked stand side by side. */
@media (min-width: 48rem) {
  .groups.three {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
}
figure {
  display: grid;
  align-content: start;
  gap: var(--gap-2);
  margin: 0;
}
a {
  position: relative;
  display: block;
}
img {
  width: 100%;
  aspect-ratio: 4 / 3;
  border-radius: var(--round);
  background: var(--sunk);
  object-fit: cover;
}
.paper,
.film {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--sunk);
}
.film {
  position: absolute;
  bottom: var(--gap-2);
  left: var(--gap-2);
  color: var(--ink);
  font-size: var(--size-s);
}
</style>
