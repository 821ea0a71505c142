<script setup lang="ts">
import { computed } from 'vue'
import { nameOf } from '../words/words'
import { district, emblemUrl, readDistrict } from './district'
import DistrictPhones from './DistrictPhones.vue'

/** The district's emblem, name and phone numbers. With `printOnly` it is seen in print alone; `icon` stands in for an emblem. */
const props = defineProps<{ printOnly?: boolean; icon?: string }>()

const picture = computed(() => emblemUrl(district.value) || props.icon)
// The page serves without it, so a failure is not shown; the next page asks again.
if (!district.value?.code) readDistrict().catch(() => null)
</script>

<template>
  <div v-if="picture || district?.code" class="letterhead" :class="{ 'on-paper': printOnly }">
    <img v-if="picture" :src="picture" alt="" width="56" height="56" />
    <div v-if="district?.code">
      <strong>{{ nameOf(district) }}</strong>
      <p><DistrictPhones /></p>
    </div>
  </div>
</template>

<style scoped>
.letterhead {
  display: flex;
  align-items: center;
  gap: var(--gap-3);
  text-align: start;
}
.on-paper {
  display: none;
}
img {
  flex: none;
  object-fit: contain;
}
p {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-3);
  font-size: var(--size-s);
}
p :deep(a) {
  display: inline-block;
  min-height: 1.5rem;
}
@media print {
  .letterhead {
    display: flex;
    font-size: 10pt;
    line-height: 1.3;
  }
  img {
    width: 9mm;
    height: 9mm;
  }
  p {
    font-size: 8pt;
  }
  p :deep(a) {
    min-height: 0;
    color: inherit;
    text-decoration: none;
  }
}
</style>
