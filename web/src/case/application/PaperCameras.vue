<script setup lang="ts">
import FormField from '../../forms/FormField.vue'
import Photos from '../../media/Photos.vue'
import type { MediaFile } from '../../storage/store'
import { photoField } from './paperPhotos'
import { t } from './sending/words'

/** A camera button for each paper. `files` are those of the form. */
defineProps<{ papers: string[]; files: Record<string, MediaFile[]> }>()
const emit = defineEmits<{ change: [field: string, photos: MediaFile[]] }>()
</script>

<template>
  <FormField v-for="paper in papers" :key="paper" :name="photoField(paper)" :label="paper" group>
    <Photos
      :model-value="files[photoField(paper)]!"
      :label="t.addPhoto"
      compact
      @update:model-value="emit('change', photoField(paper), $event)"
    />
  </FormField>
  <p v-if="papers.length" class="soft">{{ t.whoSees }}</p>
</template>
