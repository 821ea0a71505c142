<script setup lang="ts">
import { t } from '../../district/offices/words'
import { showsPart } from '../../district/openParts'

// In a district that does without volunteers, leads to their tasks while any is still open.
</script>

<template>
  <a v-if="showsPart('care')" class="button" href="/volunteers">{{ t.volunteers }}</a>
</template>
