<script setup lang="ts">
import { navigate } from '../../router/router'

/** Redirects old bookmarks to the service window. */
navigate('/desk/window', 'replaceState')
</script>

<template>
  <div />
</template>
