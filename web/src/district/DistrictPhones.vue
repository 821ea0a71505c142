<script setup lang="ts">
import { district, readDistrict } from './district'

// The district's numbers, each of which dials with one tap.

if (!district.value) readDistrict().catch(() => {})
</script>

<template>
  <span v-for="(each, at) in district?.phones" :key="at">
    {{ each.label }}
    <a :href="`tel:${each.number.replace(/[^\d+]/g, '')}`">{{ each.number }}</a>
    {{ ' ' }}
  </span>
</template>
